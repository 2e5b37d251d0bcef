<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;

/**
 * The next job that an outcome asks for. Each try of that outcome has the same wish, or a job could stay unseen.
 *
 * @internal
 */
final class NextJobRequest
{
    public readonly float $madeAt;

    /**
     * @param list<string> $queues
     * @param bool         $accepts false: it asks only for an offer
     */
    public function __construct(
        public readonly array $queues,
        public readonly bool $accepts,
        private readonly ?float $timeout,
    ) {
        $this->madeAt = Clock::now();
    }

    /** @return array{next: array<string, mixed>} */
    public function members(): array
    {
        $next = ['worker' => WorkerName::get(), 'queues' => $this->queues] + Release::members();
        $terms = ['accept' => true, 'renews' => true, 'timeout' => $this->timeout ?? 0];

        return ['next' => $this->accepts ? $next + $terms : $next];
    }
}
