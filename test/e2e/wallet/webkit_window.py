#!/usr/bin/python3
"""webkit_window.py PROFILE: a WebKitGTK window for WebKitWebDriver, which saves downloads in PROFILE/downloads.

Debian's MiniBrowser will not do, because it refuses the file system under automation.
"""
import sys
from pathlib import Path

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2

profile = Path(sys.argv[1])
data = WebKit2.WebsiteDataManager(base_data_directory=str(profile), base_cache_directory=str(profile / "cache"))
context = WebKit2.WebContext(website_data_manager=data)
context.set_automation_allowed(True)
context.set_preferred_languages(["en-GB"])
settings = WebKit2.Settings()
features = WebKit2.Settings.get_all_features()
for feature in map(features.get, range(features.get_length())):
    if feature.get_identifier() in ("FileSystem", "AccessHandle", "FileSystemWritableStream", "StorageAPI"):
        settings.set_feature_enabled(feature, True)


def open_window(_session: WebKit2.AutomationSession) -> WebKit2.WebView:
    view = WebKit2.WebView(web_context=context, settings=settings, is_controlled_by_automation=True)
    Gtk.Window(default_width=390, default_height=844, child=view).show_all()
    return view


def begin(_context: WebKit2.WebContext, session: WebKit2.AutomationSession) -> None:
    session.set_application_info(WebKit2.ApplicationInfo())
    session.connect("create-web-view", open_window)
    session.connect("will-close", Gtk.main_quit)


def choose_destination(download: WebKit2.Download, name: str) -> bool:
    download.set_destination((profile / "downloads" / name).as_uri())
    return True


context.connect("automation-started", begin)
context.connect("download-started", lambda _context, download: download.connect("decide-destination", choose_destination))
Gtk.main()
