package cases

import (
	"crypto/tls"
	"crypto/x509"
	"os"
)

// secure has the fields of SecureTarget.json.
var secure map[string]string

// An Access has what a client needs for one of the listeners with TLS.
type Access struct {
	Bootstrap string
	TLS       *tls.Config
	// Topic does not exist yet. With a certificate or a login, only the right user may use it.
	Topic                 string
	User, Password, Token string
}

// AccessFor returns the access for a feature, such as "mutual TLS" or "SASL PLAIN".
func AccessFor(feature string) Access {
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	Expect(true, config.RootCAs.AppendCertsFromPEM(Must(os.ReadFile(secure["ca"]))))
	if feature == "mutual TLS" {
		config.Certificates = []tls.Certificate{Must(tls.LoadX509KeyPair(secure["identity"], secure["identity"]))}
	}
	topic := Name(feature)
	if feature != "TLS" {
		topic = secure["ownTopics"] + topic
	}
	return Access{secure[feature], config, topic, secure["user"], secure["password"], secure["token"]}
}
