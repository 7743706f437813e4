<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
    "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- A test's name is its documentation. -->
  <suppress files="[/\\]src[/\\]test[/\\]" checks="Javadoc"/>
  <!-- No one wrote it, no one reads it. -->
  <suppress files="[/\\]target[/\\]" checks=".*"/>
</suppressions>
