<?php

declare(strict_types=1);

namespace Pogod\Http;

use JsonException;
use ValueError;

/**
 * The functions whose arguments and answers are the same JSON over HTTP. Pogod\Client describes them.
 *
 * @internal
 */
final class Documents
{
    private const JSON = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_THROW_ON_ERROR;

    /** As for the native functions. */
    private const MOST_BYTES = 17 << 20;

    private const OUTBOX_CALLS = ['check', 'look', 'push', 'sweep', 'receipts', 'forget'];

    public function __construct(private readonly Api $api)
    {
    }

    /** @param array<mixed> $pushes */
    public function pushEach(array $pushes): string
    {
        return array_is_list($pushes)
            ? $this->post('pushes', ['pushes' => $pushes])
            : throw new ValueError('the pushes must be a list');
    }

    /** @param array<string, mixed> $arguments */
    public function outbox(string $call, array $arguments): string
    {
        return in_array($call, self::OUTBOX_CALLS, true)
            ? $this->post("outbox/$call", $arguments)
            : throw new ValueError('unknown call: the calls are ' . implode(', ', self::OUTBOX_CALLS));
    }

    /** @param array<string, mixed> $arguments */
    private function post(string $path, array $arguments): string
    {
        $this->api->error = null;
        try {
            return $this->api->document('POST', $path, 'code', self::body($arguments), 0);
        } catch (Refused | Unsent | Lost $e) {
            return json_encode($this->api->failure($e), self::JSON | JSON_INVALID_UTF8_SUBSTITUTE);
        }
    }

    /**
     * @param array<string, mixed> $arguments
     *
     * @throws Unsent|ValueError
     */
    public static function body(array $arguments): string
    {
        try {
            $body = json_encode($arguments, self::JSON);
        } catch (JsonException $e) {
            throw new ValueError("the arguments cannot be sent: {$e->getMessage()}");
        }

        $limit = self::MOST_BYTES;
        $bytes = strlen($body);

        return $bytes <= $limit
            ? $body
            : throw new Unsent("the request has $bytes bytes and the limit is $limit: the payload is too large", 413);
    }
}
