<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.troupe</groupId>
    <artifactId>troupe</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>troupe-log</artifactId>
  <name>Troupe :: log</name>
  <description>Write-ahead log in segments over a Storage port. Plain Java.</description>

  <properties>
    <module.name>dev.troupe.log</module.name>
    <tests.forks>${tests.forks.shared}</tests.forks>
  </properties>

  <build>
    <plugins>
      <plugin>
        <!-- The disk that loses unforced bytes, for the tests of whatever stands on the log. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
