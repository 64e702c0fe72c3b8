<?xml version="1.0" encoding="UTF-8"?>
<!-- The client arranges the monitors, so Xfce must not ask what to do with each new one. -->
<channel name="displays" version="1.0">
  <property name="Notify" type="int" value="0"/>
</channel>
