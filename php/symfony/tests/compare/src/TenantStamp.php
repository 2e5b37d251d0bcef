<?php

namespace App;

use Symfony\Component\Messenger\Stamp\StampInterface;

final class TenantStamp implements StampInterface
{
    public function __construct(public string $tenant)
    {
    }
}
