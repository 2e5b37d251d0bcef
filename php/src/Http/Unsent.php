<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * No node has taken the request, so nothing was done. The code is the status of HTTP, if there was an answer.
 *
 * @internal
 */
final class Unsent extends RuntimeException
{
    /** In place of a status: the URL or the token cannot be used. */
    public const BAD_SETTING = -1;

    /** Likewise: the other side has not reacted to the head of the request. */
    public const SILENT = -2;

    public function __construct(string $message, int $status = 0, public readonly bool $isOfProxy = false)
    {
        parent::__construct($message, $status);
    }

    /** The reason is in the request, so no other node would take it. */
    public function isFinal(): bool
    {
        return $this->getCode() === 400 || $this->getCode() === 413;
    }

    public function refusesToken(): bool
    {
        return $this->getCode() === 401 || $this->getCode() === 403;
    }

    /** A 4xx that does not ask for a later try. */
    public function isRejection(): bool
    {
        // @mago-expect analysis:possibly-invalid-argument pogod's exceptions have numbers as codes
        return intdiv($this->getCode(), 100) === 4 && !in_array($this->getCode(), [408, 429], true);
    }

    /** @return array<string, true> the further members of the call's answer */
    public function marks(): array
    {
        return $this->isOfProxy && $this->getCode() === 413 ? ['proxy_limit' => true] : [];
    }
}
