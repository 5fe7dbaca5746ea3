@echo off
rem Associates .hearsay and .story files with this copy of Hearsay for the current user.
setlocal
set "classes=HKCU\Software\Classes"
set "program=%~dp0hearsayw.exe"
rem Delayed expansion keeps characters such as ampersands in the path literal.
setlocal EnableDelayedExpansion
reg add "%classes%\Hearsay.Recording" /f /ve /d "Hearsay recording"
reg add "%classes%\Hearsay.Recording\DefaultIcon" /f /ve /d "!program!,0"
reg add "%classes%\Hearsay.Recording\shell\open\command" /f /ve /d "\"!program!\" \"%%1\""
reg add "%classes%\.hearsay" /f /ve /d Hearsay.Recording
reg add "%classes%\Hearsay.Story" /f /ve /d "Hearsay story"
reg add "%classes%\Hearsay.Story\DefaultIcon" /f /ve /d "!program!,0"
reg add "%classes%\Hearsay.Story\shell\open\command" /f /ve /d "\"!program!\" \"%%1\""
reg add "%classes%\.story" /f /ve /d Hearsay.Story
pause
