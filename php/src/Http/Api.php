<?php

declare(strict_types=1);

namespace Pogod\Http;

use Pogod\Node\Code;
use SensitiveParameter;
use SensitiveParameterValue;
use ValueError;

/**
 * Makes requests to a node's HTTP API, each once, and tells what has become of them.
 *
 * @internal
 */
final class Api
{
    /** Why the last request failed; null if it did not. */
    public ?string $error = null;

    private readonly SensitiveParameterValue $token;

    /** More lines for the head of each request. */
    private string $headers = '';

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

    /** A copy that may read what the application's dashboard may. */
    public function asReader(): self
    {
        $copy = clone $this;
        $copy->headers = "Pogod-Role: read\r\n";

        return $copy;
    }

    /**
     * @param string $path     what follows /api/v1/
     * @param string $expected a member that the answer must have: any web server can say 200
     * @param int    $atLeast  seconds to wait, if that is longer than the time-out
     *
     * @throws Refused|Unsent|Lost|ValueError
     */
    public function request(string $method, string $path, string $expected, string $body = '', int $atLeast = 0): array
    {
        return $this->ask($method, $path, $expected, $body, $atLeast)[0];
    }

    /**
     * As request(), but returns the node's own JSON.
     *
     * @param float $longer seconds that the node may take on top of the time-out
     *
     * @throws Refused|Unsent|Lost|ValueError
     */
    public function document(string $method, string $path, string $expected, string $body, float $longer): string
    {
        return $this->ask($method, $path, $expected, $body, $longer > 0 ? (int) ceil($this->timeout + $longer) : 0)[1];
    }

    /**
     * Returns what a native function answers for a failure, and keeps its message as the last error.
     *
     * @return array{ok: false, code: int, message: string, held_back?: true, not_accepted?: true}
     */
    public function failure(Refused|Unsent|Lost $e): array
    {
        $code = match ($e::class) {
            Refused::class => $e->getCode(),
            Unsent::class => $e->getCode() === 413 ? Code::TOO_LARGE : Code::UNAVAILABLE,
            Lost::class => Code::FAILED,
        };

        return ['ok' => false, 'code' => $code, 'message' => $this->error ??= $e->getMessage()]
            + ($e instanceof Refused ? $e->marks() : []);
    }

    /** @throws Unsent */
    public function address(): Address
    {
        return $this->url === null ? Address::ofSocket(Socket::find($this->directory)) : Address::ofUrl($this->url);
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
    public function send(
        Address $address,
        string $method,
        string $target,
        string $body = '',
        string $headers = '',
        int $atLeast = 0,
    ): array {
        $request = "$method $address->prefix$target HTTP/1.1\r\n$this->headers$headers"
            . "Host: $address->host\r\nConnection: close\r\nAccept-Encoding: identity\r\n{$this->authorization()}"
            . "Content-Type: application/json\r\nContent-Length: " . strlen($body) . "\r\n\r\n$body";

        return Connection::exchange($address, $request, $this->authority, max($this->timeout, $atLeast));
    }

    /** Makes a part of a path. A proxy would take "." and ".." for steps between directories. */
    public static function segment(string $name): string
    {
        return str_replace('.', '%2E', rawurlencode($name));
    }

    /** @return array{array, string} the answer, decoded and as it came */
    private function ask(string $method, string $path, string $expected, string $body, int $atLeast): array
    {
        $this->error = null;
        try {
            [$address, $origin] = [$this->address(), $body === '' ? '' : Origin::header()];
            [$status, $text] = $this->send($address, $method, "/api/v1/$path", $body, $origin, $atLeast);
            $answer = (array) json_decode($text, true);

            return $status === 200 && isset($answer[$expected])
                ? [$answer, $text]
                : self::refuse($address, $status, $answer);
        } catch (Refused | Unsent | Lost $e) {
            $this->error = $e->getMessage() . match ($e::class) {
                Unsent::class => ': nothing was done',
                Lost::class => ': the outcome is unknown',
                Refused::class => '',
            };

            throw $e;
        }
    }

    private function authorization(): string
    {
        $token = $this->token->getValue();
        if ($this->url === null || ($token ?? $this->tokenFile) === null) {
            return '';
        }

        $token ??= @is_file($this->tokenFile) && is_readable($this->tokenFile)
            ? file_get_contents($this->tokenFile, length: 4096)
            : throw new Unsent("POGOD_TOKEN_FILE names $this->tokenFile, which cannot be read");

        // An editor may have put a byte order mark and a line break around it.
        return preg_match('/^(?:\xEF\xBB\xBF)?\s*([!-~]+)\s*$/D', (string) $token, $word)
            ? "Authorization: Bearer $word[1]\r\n"
            : throw new Unsent('the token must be one word, as `pogod admin token` prints it');
    }

    /** @param array $answer the node's problem document, or whatever another server has said */
    private static function refuse(Address $address, int $status, array $answer): never
    {
        $outcome = $answer['outcome'] ?? null;
        $detail = is_string($answer['detail'] ?? null) ? $answer['detail'] : null;

        if ($detail !== null && is_int($answer['code'] ?? null) && is_string($answer['message'] ?? null)) {
            [$index, $heldBack] = [(int) ($answer['index'] ?? 0), isset($answer['held_back'])];
            $notAccepted = isset($answer['not_accepted']);

            throw $answer['code'] < 0
                ? new ValueError($answer['message'])
                : new Refused($answer['message'], $answer['code'], $status, $index, $heldBack, $notAccepted);
        }

        // A proxy also says 502, 503 or 504 if it has passed the request on, and got no answer.
        $nothing = $outcome === null ? $status >= 300 && $status < 500 : $outcome === 'nothing';
        $message = "$address->name answered $status" . ($detail === null ? ', but not as a node does' : " ($detail)");

        throw $nothing ? new Unsent($message, $status) : new Lost($message);
    }
}
