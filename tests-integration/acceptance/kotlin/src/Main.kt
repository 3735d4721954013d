// Exchanges messages through the client that the script generated-client generates. Its argument is a router's URL.
import java.time.Duration
import okhttp3.Interceptor
import okhttp3.MediaType.Companion.toMediaType
import okhttp3.OkHttpClient
import okhttp3.Request
import okhttp3.RequestBody.Companion.toRequestBody
import okhttp3.Response
import okhttp3.ResponseBody.Companion.toResponseBody
import peerlink.apis.AccountApi
import peerlink.apis.ChatApi
import peerlink.apis.InboxApi
import peerlink.apis.MessagesApi
import peerlink.infrastructure.Serializer
import peerlink.models.AcknowledgeRequest
import peerlink.models.FlatSignal
import peerlink.models.RegisterRequest
import peerlink.models.Scope

/** Plays a later version of the router: every object gains a field, and the scope `manage` has another name. */
fun fromLaterRouter(chain: Interceptor.Chain): Response {
    val response = chain.proceed(chain.request())
    val type = response.body.contentType()
    if (type?.subtype != "json") return response
    val json = response.body.string().replace("{\"", "{\"added_later\":\"x\",\"").replace("\"manage\"", "\"added_later\"")
    return response.newBuilder().body(json.toResponseBody(type)).build()
}

val anonymous = OkHttpClient.Builder().readTimeout(Duration.ofMinutes(1)).addInterceptor(::fromLaterRouter).build()

/** Adds the time to the name, so that the program can run twice on one router. */
class Peer(private val url: String, prefix: String) {
    val name = "kotlin-$prefix-${System.currentTimeMillis()}"
    private val token = AccountApi(url, anonymous).register(RegisterRequest(name)).token
    private val http = anonymous.newBuilder()
        .addInterceptor { it.proceed(it.request().newBuilder().header("Authorization", "Bearer $token").build()) }
        .build()
    val account = AccountApi(url, http)
    val chat = ChatApi(url, http)
    val inbox = InboxApi(url, http)
    val messages = MessagesApi(url, http)

    /** Reads and confirms the only item in the inbox. */
    fun take() = inbox.poll(wait = "30s").items.single().also { inbox.acknowledge(AcknowledgeRequest(it.cursor)) }

    /** Writes a part of a streamed message, as an SDK does. The generated client cannot set a content type. */
    fun stream(method: String, path: String, text: String, state: String) {
        val body = text.toRequestBody("text/plain; stream=$state".toMediaType())
        http.newCall(Request.Builder().url("$url/v1/conversations/$path").method(method, body).build()).execute().use {
            check(it.isSuccessful) { it.body.string() }
        }
    }

    fun firstSignal() = http.newCall(Request.Builder().url("$url/v1/signals").build()).execute().use { response ->
        val data = response.body.charStream().buffered().lineSequence().first { it.startsWith("data: ") }
        Serializer.moshi.adapter(FlatSignal::class.java).fromJson(data.removePrefix("data: "))
    }
}

fun expect(what: String, expected: Any?, actual: Any?) = check(actual == expected) { "$what: expected $expected, got $actual" }

fun main(arguments: Array<String>) {
    val (alice, bob) = listOf("alice", "bob").map { Peer(arguments[0], it) }

    val text = "Grüße, \"Bob\"\n"
    val sent = alice.messages.send(bob.name, body = text)
    expect("the message", listOf("received", sent.id, text), bob.take().run { listOf(type, id, this.text) })
    expect("the receipt", listOf("delivered", sent.id), alice.take().run { listOf(type, id) })

    val version = System.currentTimeMillis()
    alice.stream("POST", "${bob.name}/messages", "one", "open")
    alice.stream("PATCH", "${bob.name}/messages/2?version=$version", "one two", "done")
    expect("the streamed message", "one two" to version, bob.take().run { this.text to this.version })
    expect("the unconfirmed items", 0, bob.inbox.poll().items.size)

    alice.chat.edit(bob.name, 2, version + 1, body = "corrected")
    expect("the edited text", "corrected", bob.chat.message(alice.name, 2).text)
    expect("an unknown scope", true, Scope.unknown_default_open_api in alice.account.self().scopes)
    expect("the first signal", "watching", alice.firstSignal()?.type)

    println("passed: the generated Kotlin client")
}
