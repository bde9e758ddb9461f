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
  <artifactId>troupe-launcher</artifactId>
  <name>Troupe :: launcher</name>
  <description>Runs an application under a scenario script, on real JVMs or in the simulation.</description>

  <properties>
    <module.name>dev.troupe.launcher</module.name>
    <!-- The nodes that tests start log like those of scripts/troupe. The simulated disks of a whole life are on the heap. -->
    <test.jvm.more>-Xmx1g -Dlogback.configurationFile=../../../conf/logback.xml</test.jvm.more>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-reports</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.troupe</groupId>
      <artifactId>troupe-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <!-- For a workload with a shared database. -->
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
