<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Limits on the size and the form of the code. There are no suppressions: code that exceeds a limit is rewritten. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="charset" value="UTF-8"/>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="TreeWalker">
    <!-- The length of a file. Imports, comments and blank lines do not count, so nobody deletes a comment to fit. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="FileLength"/>
      <property name="format" value="^(?!import )\s*\S"/>
      <property name="ignoreComments" value="true"/>
      <property name="maximum" value="420"/>
      <property name="message" value="The file has more than 420 lines of code. Divide it by subject."/>
    </module>
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="tokens" value="METHOD_DEF, CTOR_DEF"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="NeedBraces"/>
    <module name="EmptyBlock">
      <property name="option" value="TEXT"/>
    </module>
    <module name="EmptyCatchBlock"/>
    <module name="MissingSwitchDefault">
      <property name="severity" value="ignore"/>
    </module>
    <module name="IllegalType">
      <property name="illegalClassNames" value="java.util.Vector, java.util.Hashtable, java.util.Stack"/>
    </module>
    <module name="TypeName">
      <property name="format" value="^(?!.*(Utils|Util|Impl|Manager|Helper)$)[A-Z][A-Za-z0-9]*$"/>
    </module>
  </module>
</module>
