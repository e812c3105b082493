"""`make screenshot`: write the manual's image of the access review that `make demo` has written."""

from __future__ import annotations

from pathlib import Path

from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

from freehold_devstack.base.errors import exit_on_error
from freehold_devstack.demo.steps import REPORT
from release import REPOSITORY
from tests.harness.clients.browser import open_browser, set_color_scheme

IMAGE = REPOSITORY / "docs/assets/report.png"

_WAIT_SECONDS = 30


def write(image: Path) -> None:
    """Write a PNG file of the page that a search for PAYROLL opens. As root, install Chromium if it is missing."""
    with open_browser(width=1280, height=925) as browser:
        set_color_scheme(browser, "light")
        browser.execute_cdp_cmd("Emulation.setScrollbarsHidden", {"hidden": True})
        browser.implicitly_wait(_WAIT_SECONDS)
        browser.get(REPORT.as_uri())
        browser.find_element(By.ID, "search").send_keys("PAYROLL", Keys.ENTER)
        browser.find_element(By.XPATH, "//h1[contains(., 'PAYROLL')]")
        image.write_bytes(browser.get_screenshot_as_png())


if __name__ == "__main__":
    with exit_on_error():
        write(IMAGE)
