<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** A listener whose tags() works only for a Welcome. */
final class Greeter implements ShouldQueue
{
    public function handle(): void
    {
    }

    /** @return list<string> */
    public function tags(Welcome $event): array
    {
        return ['greeting'];
    }
}
