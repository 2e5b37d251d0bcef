<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Queue\Middleware\FailOnException;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use RuntimeException;

/** Has the middleware that it is named after. These hold closures, and so cannot go into a payload. */
final class Guarded extends Task
{
    /** @return list<object> */
    public function middleware(): array
    {
        return match ($this->name) {
            'FailOnException' => [new FailOnException([RuntimeException::class])],
            'failWhen' => [(new ThrottlesExceptions())->failWhen(RuntimeException::class)],
        };
    }
}
