<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What the formatter and the compiler don't see. Layout belongs to Spotless alone. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <module name="SuppressWarningsFilter"/>

  <module name="FileLength">
    <property name="max" value="600"/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="JavadocPackage"/>

  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="AvoidStarImport"/>
    <module name="OuterTypeFilename"/>
    <module name="MethodLength">
      <property name="max" value="80"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="IllegalType">
      <property name="illegalClassNames" value="java.util.Vector, java.util.Hashtable, java.util.Stack, java.lang.StringBuffer"/>
    </module>
    <module name="TypeName">
      <message key="name.invalidPattern" value="''{0}'' says nothing about the type: no Manager, Util, Utils, Helper or Impl."/>
      <property name="format" value="^(?!\w*(Manager|Util|Utils|Helper|Helpers|Impl)$)[A-Z]\w*$"/>
      <property name="tokens" value="CLASS_DEF, INTERFACE_DEF, ENUM_DEF, ANNOTATION_DEF, RECORD_DEF"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
  </module>
</module>
