<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeEncrypted;

final class SecretWorkflow extends Workflow implements ShouldBeEncrypted
{
}
