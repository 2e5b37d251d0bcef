<?php

declare(strict_types=1);

namespace Pogod\Check;

/**
 * What pogod:check looks at, in that order.
 *
 * @internal
 */
enum Topic: string
{
    case Node = 'node';
    case Connections = 'connections';
    case Transactions = 'transactions';
    case Backlog = 'backlog';
    case Workers = 'workers';
    case Probe = 'probe';
    case Settings = 'settings';
    case Files = 'files';
    case Scheduler = 'scheduler';
}
