<?xml version="1.0" encoding="UTF-8"?>
<!-- Hides the icons of mounts, such as xrdp's "thinclient_drives", which stays in the home folder. -->
<channel name="xfce4-desktop" version="1.0">
  <property name="desktop-icons" type="empty">
    <property name="file-icons" type="empty">
      <property name="show-removable" type="bool" value="false"/>
    </property>
  </property>
</channel>
