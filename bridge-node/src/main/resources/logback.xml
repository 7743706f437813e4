<!--
  When Logback chooses this file, dev.mallard.cli.LogConfigurator sets up the log without parsing it.
  The file takes precedence over a logback.xml in a plug-in's jar.
-->
<configuration/>
