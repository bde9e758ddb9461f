<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1.0-SNAPSHOT</version>
  <name>Example shop</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <troupe.version>0.7.0</troupe.version>
    <!-- If Maven runs on a JDK before 25, this name means the java of the toolchain. -->
    <shop.java>java</shop.java>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-starter</artifactId>
      <version>${troupe.version}</version>
    </dependency>
    <dependency>
      <!-- The live page, the commands and health checks. -->
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-management</artifactId>
      <version>${troupe.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-http_2.13</artifactId>
      <version>1.4.2</version>
    </dependency>
    <dependency>
      <!-- An in-memory database for the view. -->
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <version>2.6.260</version>
    </dependency>
    <dependency>
      <!-- Scenario scripts, and the simulation. -->
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-launcher</artifactId>
      <version>${troupe.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-testkit</artifactId>
      <version>${troupe.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>4.4.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Finds a JDK 25 or newer, also if Maven runs on an older one. -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-classfile,-try</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- The simulation loads an agent that detects nondeterminism. -->
          <argLine>-XX:+EnableDynamicAgentLoading -XX:TieredStopAtLevel=1</argLine>
        </configuration>
      </plugin>
      <plugin>
        <!-- mvn compile exec:exec runs the shop as a cluster of one node. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${shop.java}</executable>
          <arguments>
            <argument>-Dtroupe.node-name=127.0.0.1</argument>
            <argument>-Dtroupe.voters.0=127.0.0.1</argument>
            <!-- Pekko uses it, and the JDK warns otherwise. -->
            <argument>-Dsun.misc.unsafe.memory.access=allow</argument>
            <argument>-XX:TieredStopAtLevel=1</argument>
            <argument>-classpath</argument>
            <classpath/>
            <argument>com.example.shop.Main</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven's own JDK compiles the shop, and no toolchain is selected. The PATH may have an older java. -->
      <id>without-toolchain</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <shop.java>${java.home}/bin/java</shop.java>
      </properties>
    </profile>
    <profile>
      <!-- -Dtroupe.repository=URL takes Troupe from that Maven repository, if it is not installed. -->
      <id>troupe-repository</id>
      <activation>
        <property>
          <name>troupe.repository</name>
        </property>
      </activation>
      <repositories>
        <repository>
          <id>troupe</id>
          <url>${troupe.repository}</url>
        </repository>
      </repositories>
    </profile>
  </profiles>
</project>
