"""Tests of the web pages in Chromium. Set CARAMELO_TEST_SCREENSHOTS to a folder to keep a picture of each page."""
