<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-hearsay-session">
    <comment>Hearsay recording</comment>
    <comment xml:lang="de">Hearsay-Aufzeichnung</comment>
    <comment xml:lang="tr">Hearsay kaydı</comment>
    <icon name="hearsay"/>
    <glob pattern="*.hearsay"/>
  </mime-type>
  <mime-type type="application/x-hearsay-story">
    <comment>Hearsay story</comment>
    <comment xml:lang="de">Hearsay-Geschichte</comment>
    <comment xml:lang="tr">Hearsay hikâyesi</comment>
    <sub-class-of type="text/plain"/>
    <icon name="hearsay"/>
    <glob pattern="*.story"/>
  </mime-type>
</mime-info>
