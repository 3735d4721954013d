// Exchanges messages through the client that the script generated-client generates. Its argument is a router's URL.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"acceptance/peerlink"
)

// A peer holds its name, and a context with its token.
type peer struct {
	name string
	ctx  context.Context
}

var api *peerlink.APIClient

// A laterRouter plays a later version of the router: every object gains a field, and the scope "manage" has another name.
type laterRouter struct{}

func (laterRouter) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	later := strings.NewReplacer(`{"`, `{"added_later":"x","`, `"manage"`, `"added_later"`).Replace(string(body))
	changed := *response
	changed.Body, changed.ContentLength = io.NopCloser(strings.NewReader(later)), int64(len(later))
	return &changed, err
}

func main() {
	config := peerlink.NewConfiguration()
	config.Servers = peerlink.ServerConfigurations{{URL: os.Args[1]}}
	config.HTTPClient = &http.Client{Timeout: time.Minute, Transport: laterRouter{}}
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

	version := time.Now().UnixMilli()
	stream(alice, "POST", bob.name+"/messages", "one", "open")
	stream(alice, "PATCH", fmt.Sprintf("%s/messages/2?version=%d", bob.name, version), "one two", "done")
	streamed := receive(bob)
	expect("the streamed text", "one two", streamed.GetText())
	expect("the streamed version", version, int64(streamed.GetVersion()))
	confirm(bob, streamed.Cursor)

	scopes := must(api.AccountAPI.Self(alice.ctx).Execute()).Scopes
	expect("an unknown scope", true, slices.Contains(scopes, peerlink.SCOPE_UNKNOWN_DEFAULT_OPEN_API))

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

// Writes a part of a streamed message, as an SDK does. The generated client cannot set a content type.
func stream(writer peer, method string, path string, text string, state string) {
	request, err := http.NewRequest(method, os.Args[1]+"/v1/conversations/"+path, strings.NewReader(text))
	check(err)
	request.Header.Set("Authorization", fmt.Sprint("Bearer ", writer.ctx.Value(peerlink.ContextAccessToken)))
	request.Header.Set("Content-Type", "text/plain; stream="+state)
	response, err := http.DefaultClient.Do(request)
	check(err)
	check(response.Body.Close())
	expect("the class of the status", 2, response.StatusCode/100)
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
