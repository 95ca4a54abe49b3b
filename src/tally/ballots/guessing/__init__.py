"""Who stands for what, told from a sheet alone (没有候选人名单时): for a trial count, `init --from` and `inspect`."""
