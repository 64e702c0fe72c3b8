package io.usher.node.power.clone;

import io.usher.node.power.DriverException;
import java.io.IOException;
import java.io.StringReader;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.w3c.dom.ls.DOMImplementationLS;
import org.w3c.dom.ls.LSSerializer;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** The XML definition of a libvirt domain, and the changes that make a clone of a template. */
final class LibvirtDomain {
    private static final String NAMESPACE = "urn:usher:clone";
    private static final String OWN = "metadata/*[namespace-uri()='" + NAMESPACE + "']";
    private static final String DISKS = "devices/disk[not(readonly) and not(@device='cdrom' or @device='floppy')]";

    /** What must not be the same in two domains, and libvirt makes anew. */
    private static final String UNIQUE = "title | genid | sysinfo[@type='smbios'] | os/smbios | " + OWN
            + " | devices/interface/target | devices/interface/mac | devices/vsock/cid | devices/disk/backingStore";

    private static final Pattern FLASH =
            Pattern.compile("\"filename\":\"([^\"]+)\",\"node-name\":\"libvirt-pflash[01]-storage\"");

    private final Document document;

    /**
     * A disk that the guest can write to.
     *
     * @param path empty unless it is a file
     */
    record Disk(String device, String path, String format) {
        String fileName() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    LibvirtDomain(String xml) throws DriverException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            document = factory.newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new DriverException("'dumpxml' printed no valid XML");
        }
    }

    String name() {
        return text(root(), "name");
    }

    /** Empty if it has none. */
    String mark() {
        return text(root(), OWN + "/@mark");
    }

    /** The storage pools that hold the volumes of a clone. */
    List<String> pools() {
        return all(root(), OWN + "/*").stream().map(Node::getTextContent).toList();
    }

    List<Disk> disks() {
        return all(root(), DISKS).stream().map(LibvirtDomain::disk).toList();
    }

    private static Disk disk(Element disk) {
        String format = text(disk, "driver/@type");
        return new Disk(text(disk, "target/@dev"), text(disk, "source/@file"), format.isEmpty() ? "raw" : format);
    }

    /** The name of the volume behind one of a clone's disks. */
    String volume(String device) throws DriverException {
        return disks().stream()
                .filter(disk -> disk.device().equals(device))
                .map(Disk::fileName)
                .findFirst()
                .orElseThrow(() -> new DriverException("disk " + device + " was added to the template meanwhile"));
    }

    /** libvirt 9.0 chooses the files of UEFI at each start, and does not record them. */
    boolean lacksFirmwarePaths() {
        return text(root(), "os/@firmware").equals("efi")
                && text(root(), "os/loader").isBlank();
    }

    /** Records the files of UEFI that the command line of this domain's QEMU names. */
    void takeFirmwareFrom(String commandLine) {
        List<String> flash =
                FLASH.matcher(commandLine).results().map(file -> file.group(1)).toList();
        if (flash.size() != 2) {
            return;
        }
        Element os = child(root(), "os");
        Element loader = child(os, "loader");
        loader.setAttribute("readonly", "yes");
        loader.setAttribute("type", "pflash");
        loader.setTextContent(flash.getFirst());
        child(os, "nvram").setTextContent(flash.getLast());
        if (commandLine.contains("property=secure,value=on")) {
            loader.setAttribute("secure", "yes");
            child(child(root(), "features"), "smm").setAttribute("state", "on");
        }
    }

    /** Turns this template into a clone, and returns its definition. */
    String toClone(String name, CloneOrder order, Collection<String> pools) throws DriverException {
        remove(UNIQUE);
        child(root(), "name").setTextContent(name);
        child(root(), "uuid").setTextContent(order.mark().uuid());
        addMark(order.mark(), pools);
        addSerialNumber(order.seed());
        all(root(), DISKS).forEach(disk -> replaceDisk(disk, order));
        List<Element> adapters = all(root(), "devices/interface");
        for (int number = 0; number < adapters.size(); number++) {
            add(adapters.get(number), "mac")
                    .setAttribute("address", order.mark().mac(number));
        }
        for (Element graphics : all(root(), "devices/graphics[@autoport='no']")) {
            graphics.setAttribute("autoport", "yes");
            graphics.removeAttribute("port");
            graphics.removeAttribute("tlsPort");
        }
        copyUefiVariables();
        LSSerializer writer = ((DOMImplementationLS) document.getImplementation()).createLSSerializer();
        writer.getDomConfig().setParameter("xml-declaration", false);
        return writer.writeToString(document);
    }

    /** They hold the boot entry. libvirt copies the file that "template" names to one with the clone's name. */
    private void copyUefiVariables() throws DriverException {
        if (!text(root(), "os/loader").isBlank()) {
            // With these, libvirt looks for a packaged firmware that has the template's variables, and finds none.
            child(root(), "os").removeAttribute("firmware");
            remove("os/firmware");
        }
        for (Element nvram : all(root(), "os/nvram[source or normalize-space()]")) {
            String file = text(nvram, "source/@file | self::*[not(source)]");
            if (file.isEmpty()) {
                throw new DriverException("the template's UEFI variables are not in a file");
            }
            nvram.setAttribute("template", file);
            if (nvram.hasAttribute("templateFormat")) {
                nvram.setAttribute("templateFormat", nvram.getAttribute("format"));
            }
            nvram.removeAttribute("type");
            nvram.setTextContent("");
        }
    }

    private void addMark(Mark mark, Collection<String> pools) {
        Element own = document.createElementNS(NAMESPACE, "usher:clone");
        own.setAttribute("mark", mark.text());
        pools.forEach(pool -> own.appendChild(document.createElementNS(NAMESPACE, "usher:pool"))
                .setTextContent(pool));
        child(root(), "metadata").appendChild(own);
    }

    private void addSerialNumber(String serial) {
        add(child(root(), "os"), "smbios").setAttribute("mode", "sysinfo");
        Element sysinfo = add(root(), "sysinfo");
        sysinfo.setAttribute("type", "smbios");
        Element entry = add(add(sysinfo, "system"), "entry");
        entry.setAttribute("name", "serial");
        entry.setTextContent(serial);
    }

    private void replaceDisk(Element element, CloneOrder order) {
        Disk disk = disk(element);
        String directory = disk.path().substring(0, disk.path().lastIndexOf('/') + 1);
        String format = order.full() ? disk.format() : "qcow2";
        // Outside the usual folders, AppArmor lets libvirt read an image only if its name has such an ending.
        String volume = order.mark().uuid() + "-" + disk.device() + (format.equals("qcow2") ? ".qcow2" : ".img");
        child(element, "source").setAttribute("file", directory + volume);
        child(element, "driver").setAttribute("type", format);
    }

    private void remove(String path) {
        all(root(), path).forEach(element -> element.getParentNode().removeChild(element));
    }

    private Element root() {
        return document.getDocumentElement();
    }

    private Element child(Element parent, String name) {
        return all(parent, name).stream().findFirst().orElseGet(() -> add(parent, name));
    }

    private Element add(Element parent, String name) {
        return (Element) parent.appendChild(document.createElementNS(null, name));
    }

    private static String text(Element parent, String path) {
        return nodes(parent, path).map(Node::getTextContent).findFirst().orElse("");
    }

    private static List<Element> all(Element parent, String path) {
        return nodes(parent, path).map(Element.class::cast).toList();
    }

    private static Stream<Node> nodes(Element parent, String path) {
        try {
            NodeList found = (NodeList)
                    XPathFactory.newDefaultInstance().newXPath().evaluate(path, parent, XPathConstants.NODESET);
            return IntStream.range(0, found.getLength()).mapToObj(found::item);
        } catch (XPathExpressionException e) {
            throw new IllegalStateException("not a valid XPath: " + path, e);
        }
    }
}
