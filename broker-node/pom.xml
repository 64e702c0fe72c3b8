<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.usher</groupId>
    <artifactId>usher</artifactId>
    <version>1.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>usher-broker-node</artifactId>
  <name>Usher broker node</name>
  <description>Assembles server, agent, gateway, CLI and installer into the program usher and its installation.</description>

  <properties>
    <!-- Some of these tests wait for brokers, but most keep a core busy, and each process has to warm up. -->
    <test.forks>1.5C</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-agent</artifactId>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-installer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-server</artifactId>
    </dependency>

    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <!-- Annotations that Vert.x carries; javac warns without them. -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-json</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-agent</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-gateway</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-installer</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-rdp</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-server</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.usher</groupId>
      <artifactId>usher-web</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- So that the transcripts, which take longest in the quick run, start early. -->
          <runOrder>alphabetical</runOrder>
          <skip>${test.deferred}</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- The exact jars in a fixed order: what else lies in lib is never loaded. -->
              <addClasspath>true</addClasspath>
              <mainClass>io.usher.node.command.Main</mainClass>
            </manifest>
            <manifestEntries>
              <!-- For EnterpriseLogin: the JDK has no public API for Kerberos enterprise names. -->
              <Add-Exports>java.security.jgss/sun.security.krb5 java.security.jgss/sun.security.jgss.krb5</Add-Exports>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>installation</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>usher</finalName>
              <descriptors>
                <descriptor>src/main/assembly/installation.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- After the installation is laid out: the same phase, and so the order here. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- A signed jar is verified at every start and stays out of the class archive: 0.2 s for each command. -->
            <id>unsigned-jars</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="unsign">
                  <attribute name="artifact"/>
                  <sequential>
                    <local name="copy"/>
                    <property name="copy"
                              value="${project.build.directory}/usher/lib/@{artifact}-${bouncycastle.version}.jar"/>
                    <delete file="${copy}" quiet="true"/>
                    <jar destfile="${copy}" modificationtime="2025-01-01T00:00:00">
                      <zipfileset src="${org.bouncycastle:@{artifact}:jar}" excludes="META-INF/*.SF,META-INF/*.RSA"/>
                      <manifest>
                        <attribute name="Created-By" value="Usher"/>
                        <attribute name="Multi-Release" value="true"/>
                      </manifest>
                    </jar>
                    <touch file="${copy}" datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"/>
                  </sequential>
                </macrodef>
                <unsign artifact="bcpkix-jdk18on"/>
                <unsign artifact="bcprov-jdk18on"/>
                <unsign artifact="bcutil-jdk18on"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/src/main/assembly/record-commit</executable>
              <arguments>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}/usher</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>class-list</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <executable>${project.basedir}/src/main/assembly/list-classes</executable>
              <arguments>
                <argument>${project.build.directory}/usher</argument>
                <argument>${project.build.directory}/classlist.inputs</argument>
              </arguments>
              <environmentVariables>
                <JAVA_HOME>${java.home}</JAVA_HOME>
              </environmentVariables>
            </configuration>
          </execution>
          <execution>
            <id>class-archive</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <executable>${project.build.directory}/usher/lib/archive-classes</executable>
              <environmentVariables>
                <JAVA_HOME>${java.home}</JAVA_HOME>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For scripts/release: target/bom.json lists the jars of the installation and their licences. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>${cyclonedx-maven-plugin.version}</version>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <includeProvidedScope>false</includeProvidedScope>
              <includeLicenseText>true</includeLicenseText>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
