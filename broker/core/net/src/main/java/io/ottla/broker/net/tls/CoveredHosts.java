package io.ottla.broker.net.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The host names, in lower case, and the addresses for which a certificate is valid. */
public record CoveredHosts(List<String> names) {
    /** The kinds of alternative names (RFC 5280). */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(" + LABEL + "\\.)*(?!\\d+$)" + LABEL);

    /** As for clients, an address counts only if it is entered as one. */
    public static CoveredHosts of(X509Certificate certificate) {
        try {
            return new CoveredHosts(Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(1) instanceof String host
                            && name.getFirst().equals(isAddress(host) ? IP_ADDRESS : DNS_NAME))
                    .map(name -> normalised((String) name.get(1)))
                    .toList());
        } catch (CertificateParsingException damaged) {
            return new CoveredHosts(List.of());
        }
    }

    /** Returns the one spelling of a host name or an address. */
    public static String normalised(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address == null ? host.toLowerCase(Locale.ROOT) : NetUtil.bytesToIpAddress(address);
    }

    /** Tells if clients can connect to this normalised host by TLS. Java refuses a name with an underscore. */
    public static boolean isHost(String host) {
        return isAddress(host)
                ? !List.of("0.0.0.0", "::").contains(host)
                : NAME.matcher(host).matches();
    }

    private static boolean isAddress(String host) {
        return NetUtil.createByteArrayFromIpAddressString(host) != null;
    }

    /** A wildcard stands for one label. OpenSSL demands two more labels after it. */
    public boolean has(String host) {
        return names.contains(host)
                || (!isAddress(host) && names.contains(host.replaceFirst("^[^.]+(?=\\..+\\.)", "*")));
    }
}
