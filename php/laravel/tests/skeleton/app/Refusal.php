<?php

declare(strict_types=1);

namespace App;

use Countable;
use RuntimeException;

/** An exception whose report() reads what its constructor has set, as that of Laravel's HTTP client does. */
final class Refusal extends RuntimeException
{
    public function __construct(private readonly Countable $response)
    {
        parent::__construct('refused');
    }

    public function report(): void
    {
        Ledger::add('reported', (string) count($this->response));
    }
}
