<?php

declare(strict_types=1);

namespace App;

enum Tenant: int
{
    case Acme = 7;
}
