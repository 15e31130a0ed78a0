"""A hook of MkDocs that makes it read the pages as a forge does.

MkDocs' own parser has other rules for lists, for code within them, and for tables. So markdown-it parses each page,
and MkDocs goes on from that tree: it makes the anchors, and rewrites and checks the links.
"""

import re
from collections.abc import Iterable
from pathlib import Path
from urllib.parse import urlsplit
from xml.etree.ElementTree import Element, ElementTree, SubElement, fromstring

from markdown import Extension, Markdown  # type: ignore[import-untyped]
from markdown_it import MarkdownIt
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

CHECKOUT = Path(__file__).resolve().parent.parent
DOCS = CHECKOUT / "docs"


class ForgeMarkdown(Extension):
    page: Path

    def extendMarkdown(self, md: Markdown) -> None:
        md.preprocessors.deregister("fenced_code_block")
        md.preprocessors.deregister("html_block")
        md.treeprocessors.deregister("inline")
        md.parser.parseDocument = self.parse

    def parse(self, lines: Iterable[str]) -> ElementTree:
        html = MarkdownIt("commonmark").enable(["table", "strikethrough"]).render("\n".join(lines))
        root = fromstring(f"<div>{html}</div>")
        for link in root.findall(".//a[@href]"):
            self.name_file_outside(link)
        return ElementTree(root)

    def name_file_outside(self, link: Element) -> None:
        """The site has only the manual. A link to another file of the repository becomes its text and that file's path."""
        address = urlsplit(link.attrib["href"])
        target = (self.page.parent / address.path).resolve()
        # MkDocs reports the link to a missing file.
        if address.scheme or target.is_relative_to(DOCS) or not target.exists():
            return
        link.tag = "span"
        link.attrib.clear()
        path = str(target.relative_to(CHECKOUT))
        if link.text and f"/{path}".endswith(f"/{link.text}"):
            link.text = f"{path} (in the repository)"
        else:
            SubElement(link, "span").text = f" ({path} in the repository)"


MARKDOWN = ForgeMarkdown()


def anchor(heading: str, separator: str) -> str:
    """Follows GitHub, which keeps each hyphen of a heading such as 'consume --decode'."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)


def on_config(config: MkDocsConfig) -> None:
    config.markdown_extensions.append(MARKDOWN)
    config.mdx_configs["toc"] = {"slugify": anchor, "permalink": True}


def on_page_markdown(_markdown: str, page: Page, **_: object) -> None:
    MARKDOWN.page = DOCS / page.file.src_uri
