// Exchanges messages through the client that the script generated-client generates. Its argument is a router's URL.
package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	"acceptance/peerlink"
)

// A peer holds its name, and a context with its token.
type peer struct {
	name string
	ctx  context.Context
}

var api *peerlink.APIClient

func main() {
	config := peerlink.NewConfiguration()
	config.Servers = peerlink.ServerConfigurations{{URL: os.Args[1]}}
	config.HTTPClient = &http.Client{Timeout: time.Minute}
	api = peerlink.NewAPIClient(config)
	alice, bob := register("alice"), register("bob")

	const text = "Grüße, \"Bob\"\n"
	sent := must(api.MessagesAPI.Send(alice.ctx, bob.name).Body(text).Execute())
	message := receive(bob)
	expect("the received id", sent.Id, message.Id)
	expect("the received text", text, message.GetText())

	confirm(bob, message.Cursor)
	receipt := next(alice).Receipt
	expect("the receipt", "delivered "+sent.Id, receipt.GetType()+" "+receipt.GetId())
	expect("the unconfirmed items", 0, len(must(api.InboxAPI.Poll(bob.ctx).Execute()).Items))

	must(api.ChatAPI.Edit(alice.ctx, bob.name, 1).Body("corrected").Execute())
	expect("the edited text", "corrected", must(api.ChatAPI.Message(bob.ctx, alice.name, 1).Execute()).GetText())

	go answer(bob)
	answered := must(api.RepliesAPI.Request(alice.ctx, bob.name).Body("ping").Ack(true).Execute())
	expect("the reply", "answer to ping", answered.Reply.GetText())

	fmt.Println("passed: the generated Go client")
}

// Adds the time to the name, so that the program can run twice on one router.
func register(prefix string) peer {
	request := peerlink.NewRegisterRequest(fmt.Sprintf("go-%s-%d", prefix, time.Now().UnixMilli()))
	registered := must(api.AccountAPI.Register(context.Background()).RegisterRequest(*request).Execute())
	return peer{registered.Name, context.WithValue(context.Background(), peerlink.ContextAccessToken, registered.Token)}
}

func next(reader peer) peerlink.Item {
	items := must(api.InboxAPI.Poll(reader.ctx).Wait("30s").Execute()).Items
	expect("the items in the inbox of "+reader.name, 1, len(items))
	return items[0]
}

func receive(reader peer) *peerlink.Received {
	message := next(reader).Received
	expect("the item is a message", true, message != nil)
	return message
}

func confirm(reader peer, cursor string) {
	_, err := api.InboxAPI.Acknowledge(reader.ctx).AcknowledgeRequest(*peerlink.NewAcknowledgeRequest(cursor)).Execute()
	check(err)
}

func answer(service peer) {
	request := receive(service)
	must(api.MessagesAPI.Send(service.ctx, request.Sender).InReplyTo(request.Id).Body("answer to " + request.GetText()).Execute())
}

func must[T any](result T, _ *http.Response, err error) T {
	check(err)
	return result
}

func check(err error) {
	var refusal *peerlink.GenericOpenAPIError
	if errors.As(err, &refusal) {
		panic(fmt.Sprintf("%v: %s", err, refusal.Body()))
	} else if err != nil {
		panic(err)
	}
}

func expect[T comparable](what string, expected T, actual T) {
	if actual != expected {
		panic(fmt.Sprintf("%s: expected %#v, got %#v", what, expected, actual))
	}
}
