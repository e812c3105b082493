"""`python sbom.py DISTRIBUTION`: print an image's software bill of materials as CycloneDX 1.6.

Runs during the image build, with the image's interpreter and only the standard library. The output has no timestamp or
serial number, so it is reproducible.
"""

import json
import platform
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from importlib import metadata
from urllib.parse import quote

Component = dict[str, object]


def build_sbom(application: str) -> dict[str, object]:
    """List the interpreter, Python distributions and system packages. `application` is the top-level distribution."""
    interpreter = _component("generic", "python", platform.python_version()) | {"type": "platform"}
    libraries = [_distribution(each) for each in metadata.distributions() if each.name != application]
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": _distribution(metadata.distribution(application)) | {"type": "application"}},
        "components": sorted([interpreter, *libraries, *_system_packages()], key=lambda each: str(each["purl"])),
    }


def _distribution(distribution: metadata.Distribution) -> Component:
    component = _component("pypi", re.sub(r"[-_]+", "-", distribution.name).lower(), distribution.version)
    if licenses := distribution.metadata.get_all("License-Expression"):
        component["licenses"] = [{"expression": licenses[0]}]
    return component


def _system_packages() -> Iterator[Component]:
    program = shutil.which("dpkg-query")
    if program is None:
        sys.stderr.write("The base image has no dpkg-query: the bill of materials lacks its packages.\n")
        return
    system = platform.freedesktop_os_release()
    distro = f"{system['ID']}-{system.get('VERSION_ID', 'unstable')}"
    query = (program, "--show", "--showformat=${Package} ${Version} ${Architecture}\n")
    for line in subprocess.check_output(query, text=True).splitlines():
        name, version, architecture = line.split()
        yield _component(f"deb/{system['ID']}", name, version, f"?arch={architecture}&distro={distro}")


def _component(origin: str, name: str, version: str, qualifiers: str = "") -> Component:
    purl = f"pkg:{origin}/{quote(name)}@{quote(version, safe=':')}{qualifiers}"
    return {"type": "library", "bom-ref": purl, "name": name, "version": version, "purl": purl}


if __name__ == "__main__":
    json.dump(build_sbom(sys.argv[1]), sys.stdout, indent=1)
