<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use JsonException;
use Symfony\Component\Messenger\Exception\TransportException;

/**
 * An encoded envelope as the payload of a job: `{"messenger":1,"body":"...","headers":{...}}`.
 *
 * In place of `body` it may have `base64` for bytes that are no text, or `php` for what PHP's serializer has written,
 * without its slashes. The dashboard can show that as a tree, and hide the secrets in it. Any other payload is a body.
 *
 * A message in a failure transport on pogod is two jobs, which name each other by queue and id: the failed one has
 * `copy`, and the copy has `record`. If the failed one has steps, a handle or a parent, the copy has `resumes`.
 *
 * `handled` names the handlers that were done when the job went to sleep. It and `resumes` stand for stamps, which not
 * every serializer keeps. `result` is the JSON that a handler has left which is done, while another is not.
 *
 * @internal
 */
final class Payload
{
    private const FORMAT = 1;

    /**
     * @param array{body: string, headers?: array<string, mixed>} $encoded as a serializer has it
     * @param array{string, string}|null                          $copy
     * @param array{string, string}|null                          $record
     * @param array{0: string, 1: string, 2?: true}|null          $resumes the arguments of a FailedJobStamp
     * @param list<string>                                        $handled
     */
    public function __construct(
        public readonly array $encoded,
        public readonly ?array $copy = null,
        public readonly ?array $record = null,
        public readonly ?array $resumes = null,
        public readonly array $handled = [],
        public readonly ?string $result = null,
    ) {
    }

    public static function read(string $text): self
    {
        $fields = json_decode($text, true);
        if (!is_array($fields) || ($fields['messenger'] ?? null) !== self::FORMAT) {
            return new self(['body' => $text, 'headers' => []]);
        }

        $body = match (true) {
            isset($fields['php']) => addslashes($fields['php']),
            isset($fields['base64']) => base64_decode($fields['base64']),
            default => $fields['body'] ?? '',
        };

        return new self(
            ['body' => $body, 'headers' => $fields['headers'] ?? []],
            $fields['copy'] ?? null,
            $fields['record'] ?? null,
            $fields['resumes'] ?? null,
            $fields['handled'] ?? [],
            $fields['result'] ?? null,
        );
    }

    public function text(): string
    {
        $body = $this->encoded['body'];
        $fields = ['messenger' => self::FORMAT] + match (true) {
            !preg_match('//u', $body) => ['base64' => base64_encode($body)],
            str_starts_with($body, 'O:') && addslashes($plain = stripslashes($body)) === $body => ['php' => $plain],
            default => ['body' => $body],
        };
        $more = ['headers' => $this->encoded['headers'] ?? null, 'copy' => $this->copy, 'record' => $this->record];
        $more += ['resumes' => $this->resumes, 'handled' => $this->handled];
        $result = $this->result === null ? [] : ['result' => $this->result];

        try {
            $flags = JSON_THROW_ON_ERROR | JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE;

            return json_encode($fields + array_filter($more) + $result, $flags);
        } catch (JsonException $e) {
            throw new TransportException("The headers of the message are no text: {$e->getMessage()}.", 0, $e);
        }
    }
}
