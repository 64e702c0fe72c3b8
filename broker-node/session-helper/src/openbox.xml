<?xml version="1.0" encoding="UTF-8"?>
<!-- The window manager of a session without a desktop: one workspace, no menus, and nothing that starts programs. -->
<openbox_config xmlns="http://openbox.org/3.4/rc">
  <focus><focusNew>yes</focusNew></focus>
  <placement><policy>Smart</policy><center>yes</center></placement>
  <desktops><number>1</number></desktops>
  <theme>
    <name>Usher</name>
    <titleLayout>NLIMC</titleLayout>
    <animateIconify>no</animateIconify>
    <font place="ActiveWindow"><name>Sans</name><size>10</size><weight>Bold</weight></font>
    <font place="InactiveWindow"><name>Sans</name><size>10</size><weight>Bold</weight></font>
    <font place="ActiveOnScreenDisplay"><name>Sans</name><size>10</size><weight>Normal</weight></font>
    <font place="InactiveOnScreenDisplay"><name>Sans</name><size>10</size><weight>Normal</weight></font>
  </theme>
  <keyboard>
    <keybind key="A-Tab"><action name="NextWindow"><bar>no</bar></action></keybind>
    <keybind key="A-S-Tab"><action name="PreviousWindow"><bar>no</bar></action></keybind>
    <keybind key="A-F4"><action name="Close"/></keybind>
  </keyboard>
  <mouse>
    <dragThreshold>8</dragThreshold>
    <doubleClickTime>400</doubleClickTime>
    <context name="Client Titlebar">
      <mousebind button="Left" action="Press"><action name="Focus"/><action name="Raise"/></mousebind>
      <mousebind button="Middle" action="Press"><action name="Focus"/><action name="Raise"/></mousebind>
      <mousebind button="Right" action="Press"><action name="Focus"/><action name="Raise"/></mousebind>
    </context>
    <context name="Titlebar">
      <mousebind button="Left" action="Drag"><action name="Move"/></mousebind>
      <mousebind button="Left" action="DoubleClick"><action name="ToggleMaximize"/></mousebind>
    </context>
    <context name="Top Bottom Left Right TLCorner TRCorner BLCorner BRCorner">
      <mousebind button="Left" action="Drag"><action name="Resize"/></mousebind>
    </context>
    <context name="Iconify"><mousebind button="Left" action="Click"><action name="Iconify"/></mousebind></context>
    <context name="Maximize">
      <mousebind button="Left" action="Click"><action name="ToggleMaximize"/></mousebind>
    </context>
    <context name="Close"><mousebind button="Left" action="Click"><action name="Close"/></mousebind></context>
  </mouse>
  <applications>
    <application type="normal"><maximized>yes</maximized></application>
    <application name="usher-message"><maximized>no</maximized><layer>above</layer><focus>no</focus></application>
  </applications>
</openbox_config>
