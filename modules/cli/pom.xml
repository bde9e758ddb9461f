<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.troupe</groupId>
    <artifactId>troupe</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>troupe-cli</artifactId>
  <name>Troupe :: cli</name>
  <description>The command line.</description>

  <properties>
    <module.name>dev.troupe.cli</module.name>
    <!-- No library: nobody programs against it. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The nodes that tests start log like those of scripts/troupe. No absolute path: it might have blanks. -->
    <test.jvm.more>-Dlogback.configurationFile=../../conf/logback.xml</test.jvm.more>
    <lint.standalone>${project.basedir}/../examples/src</lint.standalone>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-scenarios</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-mutants</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-checkers</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-transactions</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-journal</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- scripts/troupe runs from target/lib, which has the jars of this version and no others. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>former-jars</id>
            <phase>${before-jar.phase}</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>lib/**</include>
                    <include>troupe-*.tar.gz</include>
                    <include>production/**</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>${jar.phase}</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The archive that needs nothing but a JDK: the same script, jars and settings as in a checkout. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="unpacked" value="troupe-${project.version}"/>
                <property name="home" location="${project.basedir}/../.."/>
                <property name="files" location="${project.build.directory}/archive"/>
                <delete dir="${files}"/>
                <copy todir="${files}/conf" encoding="UTF-8">
                  <fileset dir="${home}/conf" excludes="build/"/>
                  <filterchain>
                    <replacestring from="scripts/troupe" to="bin/troupe"/>
                    <replacestring from="modules/cli/target/data" to="data"/>
                  </filterchain>
                </copy>
                <copy todir="${files}/bin">
                  <fileset dir="${home}/scripts" includes="troupe jdk class-data"/>
                  <fileset dir="${home}/conf" includes="jvm.options"/>
                </copy>
                <copy todir="${files}/lib">
                  <fileset dir="${project.build.directory}/lib"/>
                </copy>
                <copy todir="${files}" file="${home}/LICENSE"/>
                <!-- The same time for all files makes the archives reproducible. -->
                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
                  <fileset dir="${files}"/>
                  <dirset dir="${files}"/>
                </touch>
                <tar destfile="${project.build.directory}/${unpacked}.tar.gz" compression="gzip" longfile="posix">
                  <tarfileset dir="${files}" includes="bin/troupe" prefix="${unpacked}" filemode="755"/>
                  <tarfileset dir="${files}" excludes="bin/troupe" prefix="${unpacked}"/>
                </tar>
                <tar destfile="${project.build.directory}/production/${unpacked}-production.tar.gz" compression="gzip" longfile="posix">
                  <tarfileset dir="${files}" includes="bin/troupe" prefix="${unpacked}" filemode="755"/>
                  <tarfileset dir="${files}" prefix="${unpacked}"
                      excludes="bin/troupe conf/node.conf conf/scenarios/ lib/troupe-demo-apps-* lib/troupe-scenarios-*
                                lib/troupe-launcher-* lib/troupe-starter-*
                                lib/troupe-harness-* lib/troupe-reports-* lib/troupe-mutants-* lib/troupe-simulation-*
                                lib/troupe-checkers-* lib/h2-* lib/j2html-* lib/byte-buddy-agent-* lib/java-diff-utils-*"/>
                </tar>
                <delete dir="${files}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- Tests with several JVMs unpack the archive, so they come after it. -->
            <id>cluster</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Copying the command's libraries resolves all dependencies, so those of the tests are here. -->
      <id>with-tests</id>
      <activation>
        <property>
          <name>!command-only</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- PublicApiTest loads its public classes. Spring Boot would choose the version of Logback that is shipped. -->
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-spring-boot-starter</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>org.springframework.boot</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>org.springframework</groupId>
          <artifactId>spring-context</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- PublicApiTest loads TroupeTracing. -->
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-api</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-registry-prometheus</artifactId>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <!-- The node brings the Prometheus client, in one version. -->
              <groupId>io.prometheus</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>org.apache.pekko</groupId>
          <artifactId>pekko-management_${scala.binary}</artifactId>
          <scope>test</scope>
          <exclusions>
            <!-- Pekko HTTP does not start beside an older version. -->
            <exclusion>
              <groupId>org.apache.pekko</groupId>
              <artifactId>pekko-http-spray-json_${scala.binary}</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- Error Prone compiles the tests of the example project here. -->
          <groupId>org.awaitility</groupId>
          <artifactId>awaitility</artifactId>
          <version>4.4.1</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-harness</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-node</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-reports</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-mutants</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>troupe-core</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <!-- For the manifests' test. The exclusions keep these from choosing the versions that are shipped. -->
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-apps</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.slf4j</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-policy</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.slf4j</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-networking</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.slf4j</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.fasterxml.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
          <version>${jackson-yaml.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.slf4j</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
