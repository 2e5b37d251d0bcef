<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Contracts\Queue\ShouldBeEncrypted;

final class Encrypted extends Task implements ShouldBeEncrypted
{
}
