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
  <artifactId>troupe-time</artifactId>
  <name>Troupe :: time</name>
  <description>Logical clocks: generations, Lamport and hybrid timestamps, version vectors. Plain Java.</description>

  <properties>
    <module.name>dev.troupe.time</module.name>
    <tests.forks>${tests.forks.shared}</tests.forks>
  </properties>

</project>
