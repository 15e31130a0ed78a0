package io.ottla.compat.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** What Surefire's report says about one test class. */
record ClassReport(String name, double seconds, List<Skip> skips) {
    /** @param method empty if the whole class was skipped */
    record Skip(String className, String method) {
        @Override
        public String toString() {
            return method.isEmpty() ? className : className + "#" + method;
        }
    }

    static ClassReport read(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return read(XMLInputFactory.newFactory().createXMLStreamReader(bytes));
        } catch (XMLStreamException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static ClassReport read(XMLStreamReader xml) throws XMLStreamException {
        xml.nextTag();
        String name = xml.getAttributeValue(null, "name");
        double seconds = Double.parseDouble(xml.getAttributeValue(null, "time").replace(",", ""));
        List<Skip> skips = new ArrayList<>();
        String method = "";
        while (xml.hasNext()) {
            String element = xml.next() == XMLStreamReader.START_ELEMENT ? xml.getLocalName() : "";
            if (element.equals("testcase")) {
                // Parameters and the number of the invocation follow the method's name.
                method = xml.getAttributeValue(null, "name").replaceFirst("\\W.*", "");
            } else if (element.equals("skipped")) {
                skips.add(new Skip(name, method));
            }
        }
        return new ClassReport(name, seconds, skips);
    }
}
