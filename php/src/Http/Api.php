<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Wording;
use Pogod\Settings\Setting;
use SensitiveParameter;
use SensitiveParameterValue;
use ValueError;

/**
 * Makes requests to the HTTP API of one cluster, and tells what has become of them.
 *
 * @internal
 */
final class Api
{
    /** Seconds for which a remote job's own calls are repeated, not counting an outage. */
    private const PATIENCE_OF_JOB = 30.0;

    /** Those for any other call. A longer wait would use up the processes of php-fpm during an outage. */
    private const GRACE_OF_PAGE = 1.0;

    /** Seconds that a healthy node may need for a request of the dashboard. */
    private const TIME_TO_SEARCH = 2.0;

    /** @var (Closure(Request): void)|null waits for what no try of this process may overtake, or throws Unsent */
    public static ?Closure $beforeTry = null;

    /** Why the last request failed; null if it did not. */
    public ?string $error = null;

    private readonly SensitiveParameterValue $token;

    /** That of the credentials. */
    private ?string $digest = null;

    /** The lines that all its requests have. Null if a file has the token, because that may change. */
    private ?SensitiveParameterValue $headers = null;

    /** The remote job whose call is being made. */
    private ?RunningJob $job = null;

    /** @var non-empty-list<Address>|null those of the URL */
    private ?array $addresses = null;

    /** Pogod\Client describes the parameters. They are checked at each request, so that a mistake is a refusal. */
    public function __construct(
        private readonly ?string $url,
        #[SensitiveParameter] ?string $token,
        private readonly ?string $tokenFile,
        private readonly ?string $authority,
        private readonly ?string $directory,
        private readonly float $timeout,
    ) {
        $this->token = new SensitiveParameterValue($token);
    }

    /** Takes from the environment what is not given. */
    public static function ofSettings(
        ?string $url = null,
        #[SensitiveParameter] ?string $token = null,
        ?string $tokenFile = null,
        ?string $authority = null,
        ?string $directory = null,
        float $timeout = 30.0,
    ): self {
        return new self(
            Setting::of($url, 'POGOD_URL'),
            $tokenFile && !$token ? null : Setting::of($token, 'POGOD_TOKEN'),
            Setting::of($tokenFile, 'POGOD_TOKEN_FILE'),
            Setting::of($authority, 'POGOD_ADMIN_CA'),
            $directory,
            $timeout,
        );
    }

    /** A copy for no job. */
    public function copy(?float $timeout = null): self
    {
        return new self(...$this->settings($timeout));
    }

    /** @return array{?string, ?string, ?string, ?string, ?string, float} the arguments of a copy, with the token */
    public function settings(?float $timeout = null): array
    {
        $token = $this->token->getValue();

        return [$this->url, $token, $this->tokenFile, $this->authority, $this->directory, $timeout ?? $this->timeout];
    }

    /** The same for all instances that have the same way to their nodes. */
    public function destination(): string
    {
        return $this->url ?? Socket::find($this->directory);
    }

    /** The same for all instances that also have the same credentials. */
    public function identity(): string
    {
        $this->digest ??= hash('sha256', serialize([$this->token->getValue(), $this->tokenFile, $this->authority]));

        return "$this->digest {$this->destination()}";
    }

    /** From now on, its requests name this remote job as their origin, and sit out an outage. */
    public function forJob(?RunningJob $job): self
    {
        $this->job = $job;

        return $this;
    }

    /** See RunningJob. */
    public function longestWait(): float
    {
        return $this->job?->longestWait() ?? INF;
    }

    public function isForJob(): bool
    {
        return $this->job !== null;
    }

    /**
     * @param string $path     what follows /api/v1/
     * @param string $expected a member that the answer must have: any web server can say 200
     * @param int    $atLeast  seconds to wait, if that is longer than the time-out
     *
     * @throws Refused|Unsent|Lost|ValueError
     */
    public function request(
        string $method,
        string $path,
        string $expected,
        string $body = '',
        int $atLeast = 0,
        Repeat $repeat = Repeat::Never,
    ): array {
        $longer = max(0, $atLeast - $this->timeout);

        return $this->ask($this->prepare($method, $path, $body, $longer, $repeat), $expected)[0];
    }

    /**
     * Is request() for a change with payloads. It attaches large ones. If a firewall refuses that, plain JSON
     * follows. That is a new call, because all tries of one number have the same body.
     *
     * @param list<string>                       $payloads
     * @param Closure(list<string|null>): string $json     makes the document with these in the payloads' places
     *
     * @return array{array, bool} the answer, and whether another try may have taken effect, or may yet
     *
     * @throws Refused|Unsent|Lost|ValueError
     */
    public function push(string $path, string $expected, array $payloads, Closure $json, Repeat $repeat): array
    {
        if (!Attachments::suit($payloads)) {
            return $this->askWithDoubt($this->prepare('POST', $path, $json($payloads), repeat: $repeat), $expected);
        }

        $places = array_fill(0, count($payloads), null);
        $request = $this->prepare('POST', $path, Attachments::join($json($places), $payloads), repeat: $repeat);
        try {
            return $this->askWithDoubt($request, $expected);
        } catch (AttachmentsRefused $refusal) {
            $doubt = $request->doubt;
            unset($request, $refusal); // they hold the body, and two might not fit into memory_limit
        }

        $request = $this->prepare('POST', $path, $json($payloads), repeat: $repeat);
        $request->doubt = $doubt;
        $answer = $this->askWithDoubt($request, $expected);
        Attachments::avoid();

        return $answer;
    }

    /** Is request() for a question, which the node may hold for $wait seconds. The answer says "gone" after a 404. */
    public function read(string $path, string $expected, float $wait = 0.0): Answer
    {
        return $this->answer('GET', $path, $expected, $wait);
    }

    /** Is read() for any request without a body. */
    public function answer(string $method, string $path, string $expected, float $wait = 0.0): Answer
    {
        try {
            [$said] = $this->ask($this->prepare($method, $path, '', $wait), $expected);

            return new Answer(Code::ACCEPTED, fields: $said);
        } catch (Refused | Unsent | Lost $e) {
            $status = $e instanceof Refused ? $e->status : $e->getCode();

            return Answer::of($this->failure($e) + ($status === 404 ? ['gone' => true] : []));
        }
    }

    /**
     * @param float  $longer seconds that the node may take on top of the time-out
     * @param Repeat $repeat for a change; a question may always be repeated
     */
    public function prepare(
        string $method,
        string $path,
        string $body,
        float $longer = 0.0,
        Repeat $repeat = Repeat::Never,
    ): Request {
        $repeat = $method === 'GET' ? Repeat::Always : $repeat;
        $origin = $body === '' ? '' : Origin::header($this->job?->origin());

        // An outbox does not wait for a node: a transaction may be open, and the sweeper pushes what is left.
        $waits = !str_starts_with($path, 'outbox/');
        $patience = $waits && $this->isForJob() ? self::PATIENCE_OF_JOB : 0.0;
        $isTriedAgain = $patience > 0 && $repeat !== Repeat::Never;
        $timeout = $isTriedAgain ? min($this->timeout, Request::SHORT_TRY) : $this->timeout;
        $timeout += ceil($longer) + ($isTriedAgain ? strlen($body) >> 20 : 0); // a second for each MiB
        $grace = $waits && $repeat !== Repeat::Never ? self::GRACE_OF_PAGE : 0.0;
        $target = "/api/v1/$path";

        return new Request($method, $target, $body, $origin, $timeout, $repeat, $patience, null, $grace, $longer);
    }

    /**
     * @return array{array, string} the answer, decoded and as it came
     *
     * @throws Refused|Unsent|Lost|Interrupted|ValueError
     */
    public function ask(Request $request, string $expected): array
    {
        $read = static function (Address $address, int $status, string $text) use ($request, $expected): array {
            $answer = Attachments::decode($text);
            if (Attachments::mayBeBlamed($status, $answer) && $request->mayFallBackToJson()) {
                throw new AttachmentsRefused();
            }

            return $status === 200 && isset($answer[$expected])
                ? [$answer, $text]
                : self::refuse($address, $status, $answer);
        };

        $this->error = null;
        try {
            return $request->repeat === Repeat::Numbered || $request->repeat === Repeat::Keyed
                ? Numbering::next(fn (string $number): array => $this->exchange($request, $read, $number))
                : $this->exchange($request, $read);
        } catch (Refused | Unsent | Lost $e) {
            $this->error = $e->getMessage() . match ($e::class) {
                Unsent::class => ': nothing was done',
                Lost::class => ': the outcome is unknown',
                Refused::class => '',
            };

            throw $e;
        }
    }

    /**
     * Returns what a native function answers for a failure, and keeps its message as the last error.
     *
     * @return array{ok: false, code: int, message: string, held_back?: true, not_accepted?: true, ...}
     */
    public function failure(Refused|Unsent|Lost $e): array
    {
        $code = match ($e::class) {
            Refused::class => $e->getCode(),
            Unsent::class => $e->getCode() === 413 ? Code::TOO_LARGE : Code::UNAVAILABLE,
            Lost::class => Code::FAILED,
        };

        // @mago-expect analysis:invalid-return-statement pogod's exceptions have numbers as codes
        return ['ok' => false, 'code' => $code, 'message' => $this->error ??= $e->getMessage()]
            + ($e instanceof Lost ? [] : $e->marks());
    }

    /**
     * Makes a request, and returns whatever is answered.
     *
     * @param string $target  the path and the query, encoded
     * @param string $headers more lines of the head, each with its line break
     *
     * @return array{int, string, string} status, body and head
     *
     * @throws Unsent|Lost
     */
    public function relay(string $method, string $target, string $body, string $headers, int $atLeast): array
    {
        $repeat = $method === 'GET' ? Repeat::Always : Repeat::Never;
        $timeout = max($this->timeout, $atLeast);
        $request = new Request($method, $target, $body, $headers, $timeout, $repeat, wait: self::TIME_TO_SEARCH);

        return $this->exchange($request, static fn (Address $address, int|string ...$answer): array => $answer);
    }

    /** Makes a part of a path. A proxy would take "." and ".." for steps between directories. */
    public static function segment(string $name): string
    {
        return str_replace('.', '%2E', rawurlencode($name));
    }

    /** @return array{array, bool} as push() does */
    private function askWithDoubt(Request $request, string $expected): array
    {
        [$answer] = $this->ask($request, $expected);

        return [$answer, $request->doubt !== null];
    }

    /** @param Closure(Address, int, string, string): array $read gets status, body and head, and may refuse them */
    private function exchange(Request $request, Closure $read, ?string $number = null): array
    {
        $addresses = $this->addresses();
        $headers = ($this->headers?->getValue() ?? $this->commonHeaders())
            . "Content-Type: {$request->contentType()}\r\nContent-Length: " . strlen($request->body) . "\r\n";

        $send = function (Address $to, float $seconds, bool $knocks) use ($request, $number, $headers): array|OpenTry {
            self::$beforeTry?->__invoke($request);

            // A new connection to the socket costs little.
            $headers = ($to->isSocket() && $request->patience <= 0 ? "Connection: close\r\n" : '') . "$headers\r\n";
            $ask = static fn (Connection $on): bool
                => $on->ask($request, $request->begin($to, $number) . $headers . $request->body, $seconds, $knocks);

            return Pool::exchange($to, $this->authority, $request, $ask);
        };

        return (new Failover($addresses, $request, $request->patience > 0 ? $this->job : null, $send, $read))->run();
    }

    /** @return non-empty-list<Address> */
    private function addresses(): array
    {
        if ($this->url === null) {
            return [Address::ofSocket(Socket::find($this->directory))];
        }

        return $this->addresses ??= Address::ofUrls($this->url);
    }

    private function commonHeaders(): string
    {
        $headers = "{$this->authorization()}Accept-Encoding: identity\r\n"
            . "User-Agent: pogod-php\r\n"; // with it, the node keeps an application's routine out of its log
        $this->headers = $this->tokenFile === null ? new SensitiveParameterValue($headers) : null;

        return $headers;
    }

    private function authorization(): string
    {
        $token = $this->token->getValue();
        if ($this->url === null || ($token ?? $this->tokenFile) === null) {
            return '';
        }

        // @mago-expect analysis:possibly-null-argument(4) without a token, there is a file
        $token ??= @is_file($this->tokenFile) && is_readable($this->tokenFile)
            ? file_get_contents($this->tokenFile, length: 4096)
            : throw new Unsent("POGOD_TOKEN_FILE names $this->tokenFile, which cannot be read", Unsent::BAD_SETTING);

        // An editor may have put a byte order mark and a line break around it.
        return preg_match('/^(?:\xEF\xBB\xBF)?\s*([!-~]+)\s*$/D', (string) $token, $word)
            ? "Authorization: Bearer $word[1]\r\n"
            : throw new Unsent('the token must be one word, as `pogod admin token` prints it', Unsent::BAD_SETTING);
    }

    /** @param array $answer the node's problem document, or whatever another server has said */
    private static function refuse(Address $address, int $status, array $answer): never
    {
        $outcome = $answer['outcome'] ?? null;
        $detail = is_string($answer['detail'] ?? null) ? $answer['detail'] : null;

        if ($detail !== null && is_int($answer['code'] ?? null) && is_string($answer['message'] ?? null)) {
            $index = (int) ($answer['index'] ?? 0);
            $heldBack = isset($answer['held_back']);

            throw $answer['code'] < 0
                ? new ValueError(Wording::withVersions($answer['message']))
                : new Refused($answer['message'], $answer['code'], $status, $index, $heldBack, $answer);
        }

        // A proxy also says 502, 503 or 504 if it has passed the request on, and got no answer.
        $nothing = $outcome === null ? $status >= 300 && $status < 500 : $outcome === 'nothing';
        $nothing = $nothing || isset($answer['repeat_did_nothing']);
        $message = "$address->name answered $status" . match (true) {
            $detail !== null => " ($detail)",
            $status === 413 => " (the request is too large for a proxy; nginx's limit is client_max_body_size)",
            default => ', but not as a node does',
        };

        throw $nothing
            ? new Unsent($message, $status, isOfProxy: $detail === null)
            : new Lost($message, isLate: $status === 504);
    }
}
