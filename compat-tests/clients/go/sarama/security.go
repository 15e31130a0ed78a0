package main

import (
	"../cases"
	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

func secured(feature string) func() {
	return func() {
		access := cases.AccessFor(feature)
		s := plain()
		s.secureBootstrap = access.Bootstrap
		s.Net.TLS.Enable, s.Net.TLS.Config = true, access.TLS
		sasl := &s.Net.SASL
		sasl.User, sasl.Password = access.User, access.Password
		switch feature {
		case "SASL PLAIN":
			sasl.Enable, sasl.Mechanism = true, sarama.SASLTypePlaintext
		case "SASL SCRAM":
			sasl.Enable, sasl.Mechanism = true, sarama.SASLTypeSCRAMSHA256
			sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramLogin{} }
		case "SASL OAUTHBEARER":
			sasl.Enable, sasl.Mechanism = true, sarama.SASLTypeOAuth
			sasl.TokenProvider = fixedToken(access.Token)
		}
		s.createTopic(access.Topic, 1)
		s.send(access.Topic, "one", "two")
		s.expectValues(access.Topic, "one", "two")
	}
}

// scramLogin connects sarama to a library for SCRAM, as each application must.
type scramLogin struct {
	*scram.ClientConversation
}

func (login *scramLogin) Begin(user, password, authorizationID string) error {
	client, err := scram.SHA256.NewClient(user, password, authorizationID)
	if err == nil {
		login.ClientConversation = client.NewConversation()
	}
	return err
}

type fixedToken string

func (token fixedToken) Token() (*sarama.AccessToken, error) {
	return &sarama.AccessToken{Token: string(token)}, nil
}
