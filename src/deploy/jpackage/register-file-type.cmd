@echo off
rem Associates .hearsay files with this copy of Hearsay for the current user.
setlocal
set "classes=HKCU\Software\Classes"
set "program=%~dp0hearsayw.exe"
rem Delayed expansion keeps characters such as ampersands in the path literal.
setlocal EnableDelayedExpansion
reg add "%classes%\Hearsay.Recording" /f /ve /d "Hearsay recording"
reg add "%classes%\Hearsay.Recording\DefaultIcon" /f /ve /d "!program!,0"
reg add "%classes%\Hearsay.Recording\shell\open\command" /f /ve /d "\"!program!\" \"%%1\""
reg add "%classes%\.hearsay" /f /ve /d Hearsay.Recording
pause
