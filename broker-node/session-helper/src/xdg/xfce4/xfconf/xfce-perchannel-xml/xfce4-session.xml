<?xml version="1.0" encoding="UTF-8"?>
<!-- "Lock Screen" disconnects. A locker would ask for a password, which users of single sign-on may not have. -->
<channel name="xfce4-session" version="1.0">
  <property name="general" type="empty">
    <property name="LockCommand" type="string" value="xrdp-dis"/>
  </property>
</channel>
