<?php

declare(strict_types=1);

namespace App;

use Pogod\Laravel\Reports;

final class Export extends Journey
{
    use Reports;
}
